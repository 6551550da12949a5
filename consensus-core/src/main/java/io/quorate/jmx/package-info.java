/** The metrics of a member as an MBean, for applications without Micrometer. */
package io.quorate.jmx;
