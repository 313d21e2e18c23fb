package org.chancery.features.accounts.console;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.chancery.console.shell.CsvBuilder;
import org.chancery.engine.api.Actor;
import org.chancery.features.accounts.Book;
import org.chancery.features.accounts.BookService.Account;
import org.chancery.features.accounts.BookService.DeployedBook;
import org.chancery.features.accounts.BookService.Transfer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes a book as a zipped <a href="https://fiscal.datapackage.org">Fiscal Data Package</a>: one table of the accounts
 * that have a limit, and one of all transfers. It holds one page of rows at a time.
 */
record FiscalDataPackageExporter(BookContext context, Actor reader, DeployedBook deployed, Locale locale) {

    /** Has the column types of version 1.0, and also the {@code model} that the published JSON Schema requires. */
    private static final String DESCRIPTOR = "datapackage.json";

    void write(OutputStream out) throws IOException {
        Book book = deployed.book();
        ZipOutputStream zip = new ZipOutputStream(out);
        ObjectNode descriptor = describe(book);
        zip.putNextEntry(new ZipEntry(DESCRIPTOR));
        zip.write(JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsBytes(descriptor));

        startTable(zip, descriptor.at("/resources/0"));
        for (String type : book.types().keySet()) {
            for (List<Account> page = context.books().accounts(reader, book.name(), type, "");
                    !page.isEmpty();
                    page = context.books()
                            .accounts(reader, book.name(), type, page.getLast().name())) {
                BookFormatter formatter = formatter();
                for (Account account : page) {
                    writeRow(zip, account.name(), formatter.label(account.name()), account.received(), book.currency());
                }
            }
        }

        startTable(zip, descriptor.at("/resources/1"));
        for (List<Transfer> page = context.books().journal(reader, book.name(), "");
                !page.isEmpty();
                page = context.books()
                        .journal(reader, book.name(), page.getLast().position())) {
            BookFormatter formatter = formatter();
            for (Transfer transfer : page) {
                writeRow(
                        zip,
                        transfer.id(),
                        context.time().toLocalDate(transfer.at()),
                        Book.typeOf(transfer.from()) + " > " + Book.typeOf(transfer.to()),
                        transfer.from(),
                        transfer.to(),
                        formatter.label(transfer.to()),
                        transfer.amount(),
                        book.currency(),
                        transfer.purpose(),
                        transfer.reference(),
                        transfer.flagged());
            }
        }
        zip.finish();
    }

    /** A formatter keeps the names that it has found, so each page gets its own. */
    private BookFormatter formatter() {
        return new BookFormatter(context, reader, deployed, locale);
    }

    private ObjectNode describe(Book book) throws IOException {
        try (InputStream template = FiscalDataPackageExporter.class.getResourceAsStream(DESCRIPTOR)) {
            ObjectNode descriptor = (ObjectNode) JsonMapper.shared().readTree(template);
            descriptor
                    .at("/model/measures")
                    .forEach(measure -> ((ObjectNode) measure).put("currency", book.currency()));
            return descriptor
                    .put("name", book.name().toLowerCase(Locale.ROOT))
                    .put("title", formatter().title());
        }
    }

    private static void startTable(ZipOutputStream zip, JsonNode resource) throws IOException {
        zip.putNextEntry(new ZipEntry(resource.path("path").asString()));
        writeRow(zip, resource.at("/schema/fields").findValuesAsString("name").toArray());
    }

    private static void writeRow(OutputStream out, Object... cells) throws IOException {
        out.write(CsvBuilder.formatRow(cells).getBytes(StandardCharsets.UTF_8));
    }
}
