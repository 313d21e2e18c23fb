package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.chancery.engine.operaton.ProcessEngineCount;
import org.chancery.engine.rowimage.SchemaModules;
import org.chancery.engine.rowimage.SchemaVersions;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.SubjectKeyStore;

/** Loads a second copy of the engine, with one more schema version and an Operaton that requires it. */
final class NextVersionClassLoader extends URLClassLoader {

    static final int VERSION = SchemaVersions.of(SchemaModules.CORE).latest() + 1;

    /** The new table and columns are named so that they sort before all others. */
    private static final String CHANGES = """
            create table CH_A (ID_ varchar(64) not null, TEXT_ varchar(64), primary key (ID_));
            create unique index CH_A_TEXT on CH_A (TEXT_);
            alter table CH_CASE add column A_ varchar(64);
            alter table CH_COUNTER add column A_ bigint;
            create index CH_CASE_A on CH_CASE (A_);
            create table ACT_A (ID_ varchar(64) not null, primary key (ID_));
            alter table ACT_RU_TASK add column A_ varchar(64);
            alter table ACT_RU_TASK add B_ varchar(64);
            create index ACT_IDX_TASK_B on ACT_RU_TASK(B_);
            """;

    private static final String OPERATON_ALSO_CREATES = """
            ;
            create table ACT_A (ID_ varchar(64) not null, primary key (ID_));
            create index ACT_IDX_TASK_B on ACT_RU_TASK(B_);
            alter table ACT_RU_TASK add constraint ACT_FK_TASK_B foreign key (B_) references ACT_A (ID_);
            """;

    NextVersionClassLoader() {
        super(classPath(), NextVersionClassLoader.class.getClassLoader());
    }

    private static URL[] classPath() {
        List<URL> entries = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            try {
                entries.add(Path.of(entry).toUri().toURL());
            } catch (MalformedURLException e) {
                throw new UncheckedIOException(e);
            }
        }
        return entries.toArray(URL[]::new);
    }

    VersionedNode createNode(Path directory, String url, Ledger ledger, SubjectKeyStore keys)
            throws ReflectiveOperationException {
        return (VersionedNode) loadClass(LoadedVersionNodeFixture.class.getName())
                .getConstructors()[0]
                .newInstance(directory, url, ledger, keys);
    }

    @Override
    public InputStream getResourceAsStream(String name) {
        if (name.equals("org/chancery/engine/schema/core/version-" + VERSION + ".sql")) {
            return stream(CHANGES);
        }
        if (name.endsWith(".create.engine.sql")) {
            return stream(
                    insertAfter("create table ACT_RU_TASK (", "A_ varchar(64), B_ varchar(64),", readResource(name))
                            + OPERATON_ALSO_CREATES);
        }
        return name.endsWith("/mapping/entity/Task.xml") ? stream(taskMapping(name)) : super.getResourceAsStream(name);
    }

    /** Makes Operaton set one new column to a value and the other to null whenever it writes a task. */
    private String taskMapping(String name) {
        String mapping = insertAfter("insert into ${prefix}ACT_RU_TASK (", "A_, B_,", readResource(name));
        mapping = insertAfter(") values (", "'inserted', null,", mapping);
        return insertAfter("<set>", "A_ = 'updated', B_ = null,", mapping);
    }

    private static String insertAfter(String marker, String addition, String text) {
        assertThat(text).contains(marker);
        return text.replaceFirst(Pattern.quote(marker), "$0 " + addition);
    }

    private String readResource(String name) {
        try (InputStream in = super.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static InputStream stream(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        // H2 is shared and has one journaled file system per JVM; a second copy would replace it
        boolean shared = name.equals(VersionedNode.class.getName())
                || name.equals(ProcessEngineCount.class.getName())
                || name.startsWith("org.chancery.engine.h2.");
        if (!name.startsWith("org.chancery.engine.") || shared) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        return loaded == null ? findClass(name) : loaded;
    }
}
