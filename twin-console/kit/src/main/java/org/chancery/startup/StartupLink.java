package org.chancery.startup;

/**
 * A feature's page. The summary that a node prints when it is ready lists every such bean.
 *
 * @param path relative to the console's URL
 */
public record StartupLink(String title, String path) {}
