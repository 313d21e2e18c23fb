package org.chancery.engine.conformance;

/**
 * The model that a case runs under.
 *
 * @param key the process key
 * @param version the deployed version
 * @param hash SHA-256 of the file, base64url
 */
public record ModelRef(String key, long version, String hash) {}
