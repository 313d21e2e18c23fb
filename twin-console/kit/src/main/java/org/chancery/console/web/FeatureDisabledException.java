package org.chancery.console.web;

/** Thrown by an endpoint of a feature that is installed but switched off. Results in a 404 with an explanation. */
public final class FeatureDisabledException extends RuntimeException {

    /** @param code the error code, which is also the key of the explanation */
    public FeatureDisabledException(String code) {
        super(code, null, false, false);
    }
}
