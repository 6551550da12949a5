/** Measures what the counters lack, and names all metrics of a member. */
@Internal
package io.quorate.node.metrics;

import io.quorate.Internal;
