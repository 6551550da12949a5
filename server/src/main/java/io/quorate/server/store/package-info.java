/** The actions on keys and values: get, put, cas, delete, list and watch. */
@Internal
package io.quorate.server.store;

import io.quorate.Internal;
