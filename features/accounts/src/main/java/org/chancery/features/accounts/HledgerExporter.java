package org.chancery.features.accounts;

import java.io.IOException;
import java.io.Writer;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import org.chancery.engine.api.Actor;
import org.chancery.features.accounts.BookService.Transfer;

/** Writes a book as an <a href="https://hledger.org/hledger.html#journal">hledger journal</a>. */
public record HledgerExporter(BookService books, ZoneId zone) {

    public void write(Actor actor, String name, Writer out) throws IOException {
        Book book = books.get(actor, name).book();
        out.write("decimal-mark .\n");
        for (List<Transfer> page = books.journal(actor, name, "");
                !page.isEmpty();
                page = books.journal(actor, name, page.getLast().position())) {
            for (Transfer transfer : page) {
                out.write("\n%s (%s) %s\n    %s  %s %s\n    %s  %s %s\n"
                        .formatted(
                                LocalDate.ofInstant(transfer.at(), zone),
                                transfer.id(),
                                (transfer.purpose() + " " + transfer.reference())
                                        .replace(';', ',')
                                        .strip(),
                                transfer.to(),
                                transfer.amount().toPlainString(),
                                book.currency(),
                                transfer.from(),
                                transfer.amount().negate().toPlainString(),
                                book.currency()));
            }
        }
    }
}
