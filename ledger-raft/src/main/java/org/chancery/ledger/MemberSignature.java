package org.chancery.ledger;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An organisation's signature on a record: a compact JWS (RFC 7515) with ES256 (RFC 7518 §3.4). Only the form in {@code
 * docs/reference/consortium.md} is accepted.
 *
 * @param node the voter whose key signed
 */
public record MemberSignature(String node, Claims claims, String jws) {

    /** The JCA name of ES256. */
    public static final String ALGORITHM = "SHA256withECDSAinP1363Format";

    private static final String HEADER = "{\"alg\":\"ES256\",\"kid\":\"%s\",\"typ\":\"chancery-record+jwt\"}";
    private static final String PAYLOAD =
            "{\"aud\":\"%s\",\"content\":\"%s\",\"iss\":\"%s\",\"jti\":\"%s\",\"rows\":\"%s\",\"time\":\"%s\"}";
    private static final Pattern COMPACT_FORM = Pattern.compile("[\\w-]{1,200}\\.[\\w-]{1,1000}\\.[\\w-]{86}");
    private static final Pattern HEADER_PATTERN = patternOf(HEADER);
    private static final Pattern PAYLOAD_PATTERN = patternOf(PAYLOAD);

    /** In canonical JSON, {@code _jws} and {@code actor} are the first members of a record or header, after its salt. */
    private static final Pattern JWS_MEMBERS = Pattern.compile("^(?<start>(?:[\\w-]{22} )?\\{)"
            + "(?:\"_jws\":\"(?<EXECUTOR>[\\w.-]{1,2000})\",)?"
            + "(?:(?<actor>\"actor\":\\{(?:\"agent\":\"[\\w-]*\",)?)(?:\"jws\":\"(?<USER>[\\w.-]{1,2000})\",)?)?");
    /** A public record's node signature, which precedes its first array and is added after this signature. */
    private static final Pattern NODE_SIGNATURE = Pattern.compile("^([^\\[]*?)\"signature\":\\{[^{}\\[]*},");

    /** Why an organisation signs a record. */
    public enum Role {
        /** Its user has asked for the record. The signature is in {@code actor.jws}. */
        USER,
        /** It has executed the record, but not for one of its own users. The signature is in {@code _jws}. */
        EXECUTOR
    }

    /**
     * What is signed.
     *
     * @param member the signing organisation
     * @param record the record's id, which is the command's id in a command's first record
     * @param content the result of {@link #contentHash}
     * @param rows the hash of the private part's plaintext, without the opening
     */
    public record Claims(String log, String member, String record, String time, String content, String rows) {}

    private static Pattern patternOf(String template) {
        return Pattern.compile(Pattern.quote(template).replace("%s", "\\E([^\"\\\\\\p{Cntrl}]+)\\Q"));
    }

    /** @param signer returns the {@link #ALGORITHM} signature of its argument */
    public static MemberSignature create(String node, Claims claims, UnaryOperator<byte[]> signer) {
        String payload = PAYLOAD.formatted(
                claims.log(), claims.content(), claims.member(), claims.record(), claims.rows(), claims.time());
        String signed = encode(utf8(HEADER.formatted(node))) + "." + encode(utf8(payload));
        return new MemberSignature(node, claims, signed + "." + encode(signer.apply(utf8(signed))));
    }

    /** Reads a record's signature without verifying it; empty if it is missing, malformed or in a withheld header. */
    public static Optional<MemberSignature> find(String leaf, RecordOpening opening, Role role) {
        Matcher members = JWS_MEMBERS.matcher(
                opening.lines().isEmpty() ? leaf : opening.lines().getFirst());
        return members.find()
                ? Optional.ofNullable(members.group(role.name())).flatMap(MemberSignature::parse)
                : Optional.empty();
    }

    /** Reads a JWS without verifying it; empty if it is malformed. */
    public static Optional<MemberSignature> parse(String jws) {
        if (!COMPACT_FORM.matcher(jws).matches()) {
            return Optional.empty();
        }
        String[] parts = jws.split("\\.");
        Matcher header = HEADER_PATTERN.matcher(new String(decode(parts[0]), StandardCharsets.UTF_8));
        Matcher payload = PAYLOAD_PATTERN.matcher(new String(decode(parts[1]), StandardCharsets.UTF_8));
        if (!header.matches() || !payload.matches()) {
            return Optional.empty();
        }
        Claims claims = new Claims(
                payload.group(1),
                payload.group(3),
                payload.group(4),
                payload.group(6),
                payload.group(2),
                payload.group(5));
        return Optional.of(new MemberSignature(header.group(1), claims, jws));
    }

    /**
     * Hashes a record as it was before it was signed. This covers the actor, the case, the model and every event with
     * its task, form and value commitments. Withheld events count through their hashes.
     *
     * @param opening {@link RecordOpening#NONE} for a public record
     */
    public static String contentHash(String leaf, RecordOpening opening) {
        return opening.lines().isEmpty()
                ? Sha256.base64Url(replace(NODE_SIGNATURE.matcher(leaf).replaceFirst("$1"), Map.of()))
                : replace(opening, Map.of()).commitment();
    }

    /** Returns the opening with exactly these signatures in its header. */
    public static RecordOpening replace(RecordOpening opening, Map<Role, MemberSignature> signatures) {
        List<String> lines = new ArrayList<>(opening.lines());
        lines.set(0, replace(lines.getFirst(), signatures));
        return new RecordOpening(lines);
    }

    /** Returns a public record or a header with exactly these signatures. */
    public static String replace(String json, Map<Role, MemberSignature> signatures) {
        return JWS_MEMBERS
                .matcher(json)
                .replaceFirst("${start}" + toMember("_jws", signatures.get(Role.EXECUTOR)) + "${actor}"
                        + toMember("jws", signatures.get(Role.USER)));
    }

    private static String toMember(String name, @Nullable MemberSignature signature) {
        return signature == null ? "" : "\"" + name + "\":\"" + signature.jws() + "\",";
    }

    /** Returns the organisation that has signed the claims for the roster's log. The caller compares them with the record. */
    public Optional<MemberRoster.Member> verify(MemberRoster roster) {
        return verify(roster, MemberSignature::verifyWithJdk);
    }

    /** Verifies an {@link #ALGORITHM} signature with a key as a roster lists it. */
    @FunctionalInterface
    public interface Verifier {
        boolean verify(String key, byte[] text, byte[] signature);
    }

    /** Like {@link #verify(MemberRoster)}, with another implementation of the algorithm. */
    public Optional<MemberRoster.Member> verify(MemberRoster roster, Verifier verifier) {
        int end = jws.lastIndexOf('.');
        return roster.findByNode(node)
                .filter(member ->
                        member.name().equals(claims.member()) && roster.log().equals(claims.log()))
                .filter(member -> verifier.verify(
                        Objects.requireNonNull(member.nodeKeys().get(node)),
                        utf8(jws.substring(0, end)),
                        decode(jws.substring(end + 1))));
    }

    private static boolean verifyWithJdk(String key, byte[] text, byte[] signature) {
        try {
            Signature verifier = Signature.getInstance(ALGORITHM);
            verifier.initVerify(KeyFactory.getInstance("EC")
                    .generatePublic(new X509EncodedKeySpec(Base64.getDecoder().decode(key))));
            verifier.update(text);
            return verifier.verify(signature);
        } catch (GeneralSecurityException invalid) {
            return false;
        }
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** Returns no bytes unless the text is canonical base64url. */
    private static byte[] decode(String text) {
        try {
            byte[] bytes = Base64.getUrlDecoder().decode(text);
            return encode(bytes).equals(text) ? bytes : new byte[0];
        } catch (IllegalArgumentException malformed) {
            return new byte[0];
        }
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
