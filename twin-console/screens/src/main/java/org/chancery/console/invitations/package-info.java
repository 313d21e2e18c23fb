/** Invites people to set up an account, from the counter, a case or the user administration. */
package org.chancery.console.invitations;
