/** User accounts and the signed-in user. */
package org.chancery.console.account;
