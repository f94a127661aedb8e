package dev.catamaran.tool.upgrade.file;

/** An upgrade file cannot be used; the message names the line, the key and the remedy. */
public final class InvalidFileException extends Exception {

    InvalidFileException(String message) {
        super(message);
    }
}
