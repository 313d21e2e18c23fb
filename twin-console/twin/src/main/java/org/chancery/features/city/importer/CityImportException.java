package org.chancery.features.city.importer;

/** A problem with a file or one of its rows. Its text is the message {@link #messageKey()}, with the detail as {0}. */
public final class CityImportException extends RuntimeException {

    /** The code for a valid boundary that is larger or smaller than the city's districts. */
    static final String OTHER_LEVEL = "other-level";

    private static final int MAX_DETAIL_LENGTH = 300;

    private final String code;
    private final String detail;

    public CityImportException(String code, Object detail) {
        super(null, null, false, false);
        this.code = code;
        this.detail = quote(String.valueOf(detail));
    }

    /** Shortens a text from the file and removes its control characters, because it may reach a terminal. */
    static String quote(String text) {
        return text.substring(0, Math.min(text.length(), MAX_DETAIL_LENGTH)).replaceAll("\\p{Cc}+", " ");
    }

    public String messageKey() {
        return "city.import.problem." + code;
    }

    /** Returns whether the file is at fault. Otherwise the object is valid, but the city has no use for it. */
    boolean isError() {
        return !code.equals(OTHER_LEVEL);
    }

    public String detail() {
        return detail;
    }

    @Override
    public String getMessage() {
        return code + ": " + detail;
    }
}
