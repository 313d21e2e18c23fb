package org.chancery.console;

/**
 * Keeps a node's background records from interfering with a test. Such a record could have an unknown outcome when the
 * test breaks the quorum, change the metrics under test, or redraw a screen during a click.
 */
public final class QuietLedgerFixture {

    /** A setting that defers login records until the node stops. */
    static final String DEFER_LOGIN_RECORDS = "chancery.login.audit-interval=1d";

    private QuietLedgerFixture() {}
}
