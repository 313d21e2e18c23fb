package org.chancery.console.verify;

import java.util.List;
import java.util.function.BiConsumer;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.verify.SignedNote;

/** Variants of a genuine receipt whose checkpoint signatures are foreign, swapped, outdated or empty. */
final class ForgedCheckpointSignatures {

    private final CaseReceiptsFixture genuine;
    private final CheckpointSignersFixture foreign;
    private final BiConsumer<String, String> sink;
    private final String prefix;
    private final SignedNote note;
    private final List<SignedNote.Signature> lines;

    /**
     * @param receipt the receipt's text
     * @param sink receives the name and text of each forgery
     */
    ForgedCheckpointSignatures(
            CaseReceiptsFixture genuine,
            CheckpointSignersFixture foreign,
            String receipt,
            BiConsumer<String, String> sink) {
        this.genuine = genuine;
        this.foreign = foreign;
        this.sink = sink;
        prefix = receipt.substring(0, receipt.indexOf("\n" + CheckpointSignersFixture.ORIGIN) + 1);
        note = CheckpointSignersFixture.parseNote(receipt.substring(prefix.length()))
                .note();
        lines = note.signatures();
    }

    void generate() {
        SignedNote.Signature log = lines.get(0);
        SignedNote.Signature one = lines.get(1);
        SignedNote.Signature two = lines.get(2);
        addForeignSigners();
        addNote("only the log", log);
        addNote("only one witness", log, one);
        addNote("only witnesses", one, two);
        addNote("one witness twice", log, one, one);
        addNote("the log as a witness", log, withBytes(one, log.bytes()), two);
        addNote("a witness as the log", withBytes(log, one.bytes()), one, two);
        addNote("witnesses exchanged", log, withBytes(two, one.bytes()), withBytes(one, two.bytes()));
        List<SignedNote.Signature> older = CheckpointSignersFixture.parseNote(
                        genuine.olderCheckpoint(20).note())
                .note()
                .signatures();
        addNote("cosignatures of an older checkpoint", log, older.get(1), older.get(2));
        addNote("signature of an older checkpoint", older.get(0), one, two);
        for (int at : new int[] {7, 6, 0}) {
            byte[] later = one.bytes().clone();
            later[at] ^= 1;
            addNote("another moment of a witness, byte " + at, log, withBytes(one, later), two);
        }
        addNote("empty signatures", withBytes(log, new byte[64]), one, two);
    }

    private void addForeignSigners() {
        TreeHead head = genuine.store.head();
        String theirs =
                foreign.log().sign(head, CheckpointSignersFixture.SIGNED).note();
        add("foreign log", foreign.addCosignatures(theirs));
        add("foreign log, genuine witnesses", genuine.signers.addCosignatures(theirs));
        String ours = genuine.signers
                .log()
                .sign(head, CheckpointSignersFixture.SIGNED)
                .note();
        add("genuine log, foreign witnesses", foreign.addCosignatures(ours));
        byte[] signature = CheckpointSignersFixture.parseNote(theirs)
                .note()
                .signatures()
                .getFirst()
                .bytes();
        addNote("foreign signature under our id", withBytes(lines.get(0), signature), lines.get(1), lines.get(2));
    }

    /** Replaces the signature bytes, keeping the name and key id. */
    private static SignedNote.Signature withBytes(SignedNote.Signature line, byte[] bytes) {
        return new SignedNote.Signature(line.name(), line.keyId(), bytes);
    }

    private void addNote(String name, SignedNote.Signature... signatures) {
        add(name, new SignedNote(note.text(), List.of(signatures)).render());
    }

    private void add(String name, String checkpoint) {
        sink.accept(name, prefix + checkpoint);
    }
}
