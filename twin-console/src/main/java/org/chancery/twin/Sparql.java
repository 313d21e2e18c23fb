package org.chancery.twin;

/** The query operation of the SPARQL 1.1 Protocol (§2.1), modelled on HTTP. Thread-safe. */
public interface Sparql {

    /** The maximum size of a query. */
    int LONGEST = 65_536;

    /** Handles a request. An invalid request never throws; it gets an error response with the reason in English. */
    Answer answer(Request request);

    /**
     * @param parameters the URL's query string, not decoded
     * @param contentType like {@code accept}, the header value, or an empty string if absent
     */
    record Request(String method, String parameters, String contentType, String accept, byte[] body) {}

    record Answer(int status, String contentType, byte[] body) {}
}
