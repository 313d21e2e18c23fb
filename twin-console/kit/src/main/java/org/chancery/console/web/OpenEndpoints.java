package org.chancery.console.web;

import java.util.List;

/**
 * Declares, as a bean, paths that anyone may call with any method. The application neither authenticates these requests
 * nor protects them against cross-site requests, so their controller must check its own credentials.
 * They use no session.
 *
 * @param paths path patterns, which take precedence over those of a {@link FeatureApi}
 * @param takeFiles whether their bodies may have {@link #MAX_FILE_BYTES}. The paths must then have no wildcards, and
 *     the controller must bound the work that it does for a caller.
 */
public record OpenEndpoints(List<String> paths, boolean takeFiles) {

    public static final int MAX_FILE_BYTES = 8 << 20;

    public OpenEndpoints(List<String> paths) {
        this(paths, false);
    }
}
