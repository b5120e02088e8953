/** The file system that backups use, and the exception for files that cannot be used. */
package io.balsa.disk;
