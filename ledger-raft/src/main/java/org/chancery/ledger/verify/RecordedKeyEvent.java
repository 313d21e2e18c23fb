package org.chancery.ledger.verify;

/**
 * A key event in the log, with its authorisation.
 *
 * @param index zero-based index of the entry
 */
public record RecordedKeyEvent(KeyEvent event, long index, KeyAuthority authority) {

    boolean isAuthorized() {
        return !(authority instanceof KeyAuthority.Unauthorized);
    }
}
