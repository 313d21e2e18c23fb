/** Stores user accounts and enforces the rules for changing them. */
package org.chancery.engine.account;
