/** Bounds the connections, threads and memory that HTTP clients can use. */
package org.chancery.http;
