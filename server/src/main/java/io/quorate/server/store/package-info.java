/** The actions on keys and values: get, put, cas, delete, list and watch. */
package io.quorate.server.store;
