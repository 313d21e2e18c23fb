package org.chancery.audit.conformance;

/**
 * A conformance checker's statement about an ended case. Signed by a witness, it becomes the case certificate (see
 * {@code org.chancery.audit.attestation.CaseCertificateNote}).
 *
 * @param caseName the case's pseudonym
 * @param json the statement as a single-line canonical JSON object (RFC 8785); no personal data
 */
public record CaseStatement(String caseName, String json) {}
