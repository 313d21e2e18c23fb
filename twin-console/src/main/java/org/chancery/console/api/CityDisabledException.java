package org.chancery.console.api;

/** Thrown if a twin endpoint is called while the twin is disabled. Results in a 404 with an explanation. */
public final class CityDisabledException extends RuntimeException {

    public CityDisabledException() {
        super(null, null, false, false);
    }
}
