package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.chancery.engine.image.SchemaVersions;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.PersonKeys;

/** Loads a second copy of the engine, with one more schema version and an Operaton that requires it. */
final class NextRelease extends URLClassLoader {

    static final int VERSION = SchemaVersions.SHIPPED.newest() + 1;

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

    NextRelease() {
        super(new URL[] {home(EngineNode.class), home(NextRelease.class)}, NextRelease.class.getClassLoader());
    }

    private static URL home(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }

    ReleasedNode node(Path folder, String url, Ledger ledger, PersonKeys keys) throws ReflectiveOperationException {
        return (ReleasedNode) loadClass(NodeOfThisRelease.class.getName())
                .getConstructors()[0]
                .newInstance(folder, url, ledger, keys);
    }

    @Override
    public InputStream getResourceAsStream(String name) {
        if (name.equals("org/chancery/engine/schema/core/version-" + VERSION + ".sql")) {
            return stream(CHANGES);
        }
        if (name.endsWith(".create.engine.sql")) {
            return stream(behind("create table ACT_RU_TASK (", "A_ varchar(64), B_ varchar(64),", text(name))
                    + OPERATON_ALSO_CREATES);
        }
        return name.endsWith("/mapping/entity/Task.xml") ? stream(taskMapping(name)) : super.getResourceAsStream(name);
    }

    /** Makes Operaton set one new column to a value and the other to null whenever it writes a task. */
    private String taskMapping(String name) {
        String mapping = behind("insert into ${prefix}ACT_RU_TASK (", "A_, B_,", text(name));
        mapping = behind(") values (", "'inserted', null,", mapping);
        return behind("<set>", "A_ = 'updated', B_ = null,", mapping);
    }

    private static String behind(String mark, String addition, String text) {
        assertThat(text).contains(mark);
        return text.replaceFirst(Pattern.quote(mark), "$0 " + addition);
    }

    private String text(String name) {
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
        boolean shared = name.equals(ReleasedNode.class.getName()) || name.startsWith("org.chancery.engine.h2.");
        if (!name.startsWith("org.chancery.engine.") || shared) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        return loaded == null ? findClass(name) : loaded;
    }
}
