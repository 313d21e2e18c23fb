package org.chancery.features.voting.board;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.ObjLongConsumer;
import java.util.stream.Stream;
import org.chancery.features.voting.belenios.MessageCodec;
import org.chancery.features.voting.belenios.ProtocolException;
import org.chancery.features.voting.belenios.ProtocolException.Reason;
import org.chancery.ledger.Hash;
import org.chancery.ledger.SideLedgerAnchor;
import org.chancery.ledger.verify.AnchorVerifier;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.MerkleFrontier;
import org.chancery.ledger.verify.SideReceiptText;

/**
 * A {@code .board} file: an unbroken run of the side ledger's entries, with the receipt of the last. That receipt's
 * proof covers all earlier entries, so none can be changed, dropped or added.
 */
public final class BoardFile implements BoardLog {

    private static final String FIRST_LINE = "chancery board v1";
    private static final int HEADER_LINES = 2;

    /** @param subtrees the roots of the complete subtrees before entry {@code first}, largest first, in hex */
    private record Header(String election, long first, List<String> subtrees, String receipt) {}

    private final Path file;
    private final Header header;
    private final SideReceiptText receipt;

    private BoardFile(Path file, Header header, SideReceiptText receipt) {
        this.file = file;
        this.header = header;
        this.receipt = receipt;
    }

    /**
     * @param firstProof the inclusion proof of entry {@code first} in the tree that ends with it
     * @param receipt the side ledger's receipt for entry {@code last}
     */
    public static void write(
            OutputStream out,
            String election,
            BoardLog log,
            long first,
            List<Hash> firstProof,
            long last,
            String receipt) {
        List<String> subtrees = firstProof.reversed().stream().map(Hash::hex).toList();
        writeLine(out, FIRST_LINE);
        writeLine(out, MessageCodec.write(new Header(election, first, subtrees, receipt)));
        log.read(first, last + 1, (line, index) -> writeLine(out, line));
    }

    private static void writeLine(OutputStream out, String line) {
        try {
            out.write((line + "\n").getBytes(UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static boolean hasHeader(Path file) throws IOException {
        byte[] expected = (FIRST_LINE + "\n").getBytes(UTF_8);
        try (InputStream in = Files.newInputStream(file)) {
            return Arrays.equals(expected, in.readNBytes(expected.length));
        }
    }

    /**
     * Opens a file that {@link #hasHeader has the header}, and checks its entries against its receipt. The caller must
     * verify the {@link #receipt}.
     */
    public static BoardFile open(Path file) throws IOException {
        try (BufferedReader lines = Files.newBufferedReader(file)) {
            lines.readLine();
            Header header = MessageCodec.read(String.valueOf(lines.readLine()), Header.class);
            BoardFile board = new BoardFile(
                    file, header, SideReceiptText.parse(header.receipt().getBytes(UTF_8)));
            board.verifyEntries(lines);
            return board;
        } catch (MalformedTextException | CharacterCodingException | IllegalArgumentException e) {
            throw new ProtocolException(Reason.MALFORMED);
        }
    }

    private void verifyEntries(BufferedReader lines) throws IOException {
        Reason.NOT_IN_LEDGER.unless(
                receipt.log().endsWith("/" + BoardEntry.LEDGER) && header.first() <= receipt.index());
        MerkleFrontier tree = MerkleFrontier.of(
                header.first(),
                header.subtrees().stream()
                        .map(hex -> new Hash(HexFormat.of().parseHex(hex)))
                        .toList());
        for (long index = header.first(); index < receipt.index(); index++) {
            String line = lines.readLine();
            Reason.NOT_IN_LEDGER.unless(line != null);
            tree.add(line.getBytes(UTF_8));
        }
        Reason.NOT_IN_LEDGER.unless(receipt.record().equals(lines.readLine())
                && lines.readLine() == null
                && tree.nodes().reversed().equals(leftSiblings()));
    }

    /** Returns the hashes of the receipt's proof that cover earlier entries, following RFC 9162 §2.1.3.2. */
    private List<Hash> leftSiblings() {
        SideLedgerAnchor anchor = AnchorVerifier.findAll(
                        receipt.anchorReceipt().record().getBytes(UTF_8))
                .stream()
                .filter(candidate -> candidate.log().equals(receipt.log()))
                .findFirst()
                .orElseThrow(() -> new ProtocolException(Reason.NOT_IN_LEDGER));
        List<Hash> left = new ArrayList<>();
        long node = receipt.index();
        long lastNode = anchor.head().size() - 1;
        for (Hash sibling : receipt.proof()) {
            if (node % 2 == 1 || node == lastNode) {
                left.add(sibling);
                while (node % 2 == 0 && node != 0) {
                    node /= 2;
                    lastNode /= 2;
                }
            }
            node /= 2;
            lastNode /= 2;
        }
        return left;
    }

    /** Returns the text of a {@code .receipt} file. */
    public String receipt() {
        return header.receipt();
    }

    /** Replays the election's entries. */
    public BulletinBoard replay() {
        BulletinBoard board = new BulletinBoard(header.election(), header.first());
        board.catchUp(this, receipt.index() + 1);
        Reason.EVENT_CHAIN.unless(board.parameters().isPresent());
        return board;
    }

    @Override
    public void read(long from, long to, ObjLongConsumer<String> reader) {
        try (Stream<String> lines = Files.lines(file)) {
            long[] index = {from};
            lines.skip(HEADER_LINES + from - header.first())
                    .limit(to - from)
                    .forEachOrdered(line -> reader.accept(line, index[0]++));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
