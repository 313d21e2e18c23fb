/** The login audit trail and users' passkeys. */
package org.chancery.engine.login;
