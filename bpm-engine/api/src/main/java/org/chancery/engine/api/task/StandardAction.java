package org.chancery.engine.api.task;

/** What staff can do on any task without modelling. The property {@code standardActions} can restrict these. */
public enum StandardAction {
    /** Ask the applicant for documents or corrections (一次性告知). */
    REQUEST("request"),
    /** Ask a colleague for an opinion or a further approval. */
    CONSULT("consult"),
    SEND_BACK("sendBack"),
    /** Exchange messages with the applicant. */
    MESSAGE("message");

    private final String propertyValue;

    StandardAction(String propertyValue) {
        this.propertyValue = propertyValue;
    }

    /** Returns its name in the property. */
    public String propertyValue() {
        return propertyValue;
    }
}
