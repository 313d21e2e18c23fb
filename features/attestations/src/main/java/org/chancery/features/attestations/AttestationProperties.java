package org.chancery.features.attestations;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Credential and seal settings. They must be the same on all nodes.
 *
 * @param issuer The deployment's public address, which credentials name as their issuer. Default: `chancery.mail.console`, or else this node on `localhost`.
 * @param keyStore A PKCS#12 file with the seals. Default: a built-in certification authority.
 * @param pkcs11 A configuration file of SunPKCS11, if the seals are in a token instead.
 * @param passwordFile A file with the key store's password, or the token's PIN.
 * @param timeStampUrl An RFC 3161 time stamp authority. Default: this node's clock, signed with the seal `tsa`.
 * @param timeAuthorities A PEM file with the authorities that certify `time-stamp-url`, now or earlier. Without it, the portal cannot confirm a dossier with such time stamps.
 * @param sealPictures A directory with the registered picture of each department's seal, as `CODE.png` of up to 100 KB. Default: a drawn seal with the department's name.
 */
@ConfigurationProperties("chancery.attestations")
public record AttestationProperties(
        @DefaultValue("") String issuer,
        @DefaultValue("") String keyStore,
        @DefaultValue("") String pkcs11,
        @DefaultValue("") String passwordFile,
        @DefaultValue("") String timeStampUrl,
        @DefaultValue("") String timeAuthorities,
        @DefaultValue("") String sealPictures) {}
