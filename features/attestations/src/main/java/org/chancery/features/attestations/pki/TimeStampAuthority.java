package org.chancery.features.attestations.pki;

import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.net.http.HttpRequest;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Date;
import java.util.Map;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.cms.jcajce.JcaSignerInfoGeneratorBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.tsp.TSPAlgorithms;
import org.bouncycastle.tsp.TSPException;
import org.bouncycastle.tsp.TimeStampRequest;
import org.bouncycastle.tsp.TimeStampRequestGenerator;
import org.bouncycastle.tsp.TimeStampResponse;
import org.bouncycastle.tsp.TimeStampToken;
import org.bouncycastle.tsp.TimeStampTokenGenerator;
import org.bouncycastle.util.CollectionStore;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.crypto.AesGcm;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.witness.BoundedHttpClient;
import org.slf4j.LoggerFactory;

/** Answers time stamp requests (RFC 3161). Thread-safe. */
@FunctionalInterface
public interface TimeStampAuthority {

    TimeStampToken answer(TimeStampRequest request) throws IOException, TSPException, OperatorCreationException;

    /**
     * Returns a time stamp for the content. The authority sees only its SHA-256.
     *
     * @throws EngineException.NotPermitted if the authority does not answer, or answers wrongly
     */
    default TimeStamp stamp(byte[] content) {
        TimeStampRequestGenerator requests = new TimeStampRequestGenerator();
        requests.setCertReq(true);
        try {
            TimeStampRequest request = requests.generate(
                    TSPAlgorithms.SHA256, Sha256.of(content), new BigInteger(1, AesGcm.randomBytes(8)));
            return TimeStamp.verify(answer(request).getEncoded(), content);
        } catch (IOException | TSPException | OperatorCreationException | GeneralSecurityException e) {
            LoggerFactory.getLogger(TimeStampAuthority.class).warn("No time stamp: {}", e.toString());
            throw new EngineException.NotPermitted("seal.no-time-stamp", Map.of());
        }
    }

    /** Asks an authority over HTTP (RFC 3161, 3.4). */
    static TimeStampAuthority at(URI url) {
        BoundedHttpClient client = new BoundedHttpClient(Duration.ofSeconds(5));
        return request -> {
            TimeStampResponse response = new TimeStampResponse(client.send(
                            HttpRequest.newBuilder(url)
                                    .header("Content-Type", "application/timestamp-query")
                                    .POST(HttpRequest.BodyPublishers.ofByteArray(request.getEncoded())),
                            TimeStamp.MAX_BYTES)
                    .body());
            response.validate(request);
            if (response.getTimeStampToken() == null) {
                throw new TSPException("refused with the status " + response.getStatus());
            }
            return response.getTimeStampToken();
        };
    }

    /** Signs this node's own time, which proves nothing against the office itself. */
    static TimeStampAuthority builtIn(SealStore seals, InstantSource clock) {
        ASN1ObjectIdentifier anyPolicy = new ASN1ObjectIdentifier("2.5.29.32.0");
        return request -> {
            Seal seal = seals.require(SealStore.TIME_STAMPS);
            TimeStampTokenGenerator tokens = new TimeStampTokenGenerator(
                    new JcaSignerInfoGeneratorBuilder(BouncyCastle.DIGESTS).build(seal.newSigner(), seal.certificate()),
                    BouncyCastle.DIGESTS.get(new AlgorithmIdentifier(TSPAlgorithms.SHA256)),
                    anyPolicy);
            tokens.addCertificates(new CollectionStore<>(seal.chain()));
            return tokens.generate(request, new BigInteger(1, AesGcm.randomBytes(16)), Date.from(clock.instant()));
        };
    }
}
