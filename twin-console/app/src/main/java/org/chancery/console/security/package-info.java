/** Authentication, sessions, and the protections that browsers enforce. */
package org.chancery.console.security;
