/** Bounds the console's sessions, pages and push connections. */
package org.chancery.console.limits;
