package org.chancery.features.city.planning;

import java.io.IOException;

/** An input cannot be used for planning. The message bundle words the reason. */
public final class PlanningException extends IOException {

    private final String code;
    private final String detail;

    public PlanningException(String code, Object detail) {
        super(code + ": " + detail);
        this.code = code;
        this.detail = detail.toString();
    }

    public String code() {
        return code;
    }

    public String messageKey() {
        return "city.plan." + code;
    }

    public String detail() {
        return detail;
    }
}
