/** Accounts, sign-in sessions and the organisation chart. */
@NullMarked
package org.chancery.engine.api.account;

import org.jspecify.annotations.NullMarked;
