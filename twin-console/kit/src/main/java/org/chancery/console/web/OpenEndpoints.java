package org.chancery.console.web;

import java.util.List;

/**
 * Declares, as a bean, paths that anyone may call with any method. The application neither authenticates these requests
 * nor protects them against cross-site requests, so their controller must check its own credentials.
 * They use no session.
 *
 * @param paths path patterns, which take precedence over those of a {@link FeatureApi}
 */
public record OpenEndpoints(List<String> paths) {}
