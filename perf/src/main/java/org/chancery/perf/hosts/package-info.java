/**
 * Virtual hosts on this machine for fault tests, each with its own network, disk and clock. Requires Linux, root, and
 * the Debian packages nftables, vde-switch, vde-wirefilter and faketime.
 */
package org.chancery.perf.hosts;
