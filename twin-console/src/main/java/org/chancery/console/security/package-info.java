/** Authentication, user accounts and login throttling. Accounts are not stored in the engine. */
package org.chancery.console.security;
