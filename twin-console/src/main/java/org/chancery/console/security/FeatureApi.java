package org.chancery.console.security;

import java.util.List;
import org.springframework.http.MediaType;

/**
 * Declares, as a bean, an HTTP API outside {@code /api}. It gets the same Basic authentication, audit and protection
 * against cross-site requests. An API below {@code /api} needs one only for public paths or other media types; its public
 * paths have the stricter rate limit for anonymous requests.
 *
 * @param root the path at and below which it is served, such as {@code /open-data}
 * @param publicPaths the path patterns that anyone may GET
 * @param mediaTypes what it accepts besides JSON. Only a read-only API may accept a type that an HTML form can send.
 */
public record FeatureApi(String root, List<String> publicPaths, List<MediaType> mediaTypes) {

    boolean accepts(String path, MediaType type) {
        return (path + "/").startsWith(root + "/") && mediaTypes.stream().anyMatch(known -> known.includes(type));
    }
}
