package org.chancery.ledger.log;

import java.io.IOException;
import java.nio.file.Path;

/** Forwards every operation to another disk. Subclasses intercept operations on its files. */
public abstract class ForwardingDiskIo implements DiskIo {

    private final DiskIo disk;

    protected ForwardingDiskIo(DiskIo disk) {
        this.disk = disk;
    }

    /** Wraps a file that was just opened for writing. */
    protected abstract OutputFile wrap(OutputFile file);

    @Override
    public void createDirectories(Path directory) throws IOException {
        disk.createDirectories(directory);
    }

    @Override
    public OutputFile create(Path file) throws IOException {
        return wrap(disk.create(file));
    }

    @Override
    public OutputFile openForAppend(Path file) throws IOException {
        return wrap(disk.openForAppend(file));
    }

    @Override
    public void truncate(Path file, long length) throws IOException {
        disk.truncate(file, length);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        disk.rename(from, to);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        disk.syncDirectory(directory);
    }

    /** Forwards every operation to the wrapped file. */
    public abstract static class ForwardingOutputFile implements OutputFile {

        private final OutputFile file;

        protected ForwardingOutputFile(OutputFile file) {
            this.file = file;
        }

        @Override
        public void write(byte[] bytes) throws IOException {
            file.write(bytes);
        }

        @Override
        public void sync() throws IOException {
            file.sync();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
