package org.chancery.features.city.twin;

/** The query operation of the SPARQL 1.1 Protocol (§2.1), modelled on HTTP. Thread-safe. */
public interface SparqlService {

    /** The maximum size of a query. */
    int MAX_QUERY_BYTES = 65_536;

    /** Handles a request. An invalid request never throws; it gets an error response with the reason in English. */
    Response handle(Request request);

    /**
     * @param parameters the URL's query string, not decoded
     * @param contentType like {@code accept}, the header value, or an empty string if absent
     */
    record Request(String method, String parameters, String contentType, String accept, byte[] body) {}

    record Response(int status, String contentType, byte[] body) {}
}
