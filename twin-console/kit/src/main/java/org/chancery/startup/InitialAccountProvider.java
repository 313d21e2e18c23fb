package org.chancery.startup;

import java.util.List;
import org.chancery.engine.api.account.UserAccount;

/** Supplies the accounts with which a new demo starts. A production node never calls it. */
public interface InitialAccountProvider {

    List<UserAccount> createAccounts();
}
