package org.chancery.audit;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.ledger.MemberRoster;
import org.chancery.ledger.MemberSignature;
import org.chancery.ledger.TextSanitizer;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.ReceiptText;
import org.chancery.ledger.verify.ReceiptVerdict;
import org.chancery.ledger.verify.StrictJson;

/**
 * Says which organisation has signed a proven record.
 *
 * @param line the sentence for the reader
 * @param refuted whether the verifier has given a roster, and the signature is not valid under it
 */
record MemberSignatureReport(String line, boolean refuted) {

    /** Returns a report for each signed record of a receipt or proof page. The file must have been verified. */
    static List<MemberSignatureReport> of(FileVerdict file, Optional<MemberRoster> roster, VerifierMessages messages)
            throws MalformedTextException {
        List<byte[]> receipts = switch (file.individualVerdict()) {
            case ReceiptVerdict.Valid _ -> List.of(file.bytes());
            case CaseVerdict.ValidCase _ ->
                ProofPageData.parse(file.bytes()).data().receipts().stream()
                        .map(text -> text.getBytes(StandardCharsets.UTF_8))
                        .toList();
            default -> List.of();
        };
        List<MemberSignatureReport> reports = new ArrayList<>();
        for (byte[] text : receipts) {
            ReceiptText receipt = ReceiptText.parse(text);
            MemberSignature.find(receipt.record(), receipt.opening(), MemberSignature.Role.USER)
                    .ifPresent(signature -> reports.add(of(receipt, signature, roster, messages)));
        }
        return reports;
    }

    private static MemberSignatureReport of(
            ReceiptText receipt, MemberSignature signature, Optional<MemberRoster> roster, VerifierMessages messages) {
        boolean valid = roster.flatMap(signature::verify)
                .filter(member -> covers(signature, member, receipt))
                .isPresent();
        String key = roster.isEmpty() ? "signer.unchecked" : valid ? "signer.valid" : "signer.invalid";
        return new MemberSignatureReport(
                messages.format(
                        key,
                        String.valueOf(receipt.index()),
                        TextSanitizer.sanitize(signature.claims().member())),
                roster.isPresent() && !valid);
    }

    /** A receipt has no rows, so their hash is taken as signed. */
    private static boolean covers(MemberSignature signature, MemberRoster.Member member, ReceiptText receipt) {
        Map<String, Object> record =
                StrictJson.parseObject(receipt.openedRecord()).orElse(Map.of());
        return record.get("actor") instanceof Map<?, ?> actor
                && member.departments().contains(String.valueOf(actor.get("org")))
                && signature
                        .claims()
                        .equals(new MemberSignature.Claims(
                                receipt.checkpoint().origin(),
                                member.name(),
                                String.valueOf(record.get("id")),
                                String.valueOf(record.get("time")),
                                MemberSignature.contentHash(receipt.record(), receipt.opening()),
                                signature.claims().rows()));
    }
}
