/** Accounts, sign-in sessions and the organisation chart. */
package org.chancery.engine.api.account;
