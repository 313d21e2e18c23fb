/** Who signed in, how and from where, and the passkeys with which they may. */
package org.chancery.engine.login;
