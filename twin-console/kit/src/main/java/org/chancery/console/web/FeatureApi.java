package org.chancery.console.web;

import java.util.List;
import org.springframework.http.MediaType;
import org.springframework.util.AntPathMatcher;

/**
 * Declares, as a bean, an HTTP API outside {@code /api}. It gets the same Basic authentication, audit and protection
 * against cross-site requests. An API below {@code /api} needs one only for public paths or other media types; its public
 * paths have the stricter rate limit for anonymous requests.
 *
 * @param root the path at and below which it is served, such as {@code /open-data}
 * @param publicPaths the path patterns that anyone may GET
 * @param mediaTypes what it accepts besides JSON. Only a read-only API may accept a type that an HTML form can send.
 * @param workerPaths the path patterns that a token with the scope {@code WORKER} may call
 */
public record FeatureApi(String root, List<String> publicPaths, List<MediaType> mediaTypes, List<String> workerPaths) {

    private static final AntPathMatcher PATHS = new AntPathMatcher();

    public FeatureApi(String root, List<String> publicPaths, List<MediaType> mediaTypes) {
        this(root, publicPaths, mediaTypes, List.of());
    }

    public boolean admitsWorkers(String path) {
        return workerPaths.stream().anyMatch(pattern -> PATHS.match(pattern, path));
    }

    public boolean accepts(String path, MediaType type) {
        return (path + "/").startsWith(root + "/") && mediaTypes.stream().anyMatch(known -> known.includes(type));
    }
}
