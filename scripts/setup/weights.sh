# shellcheck shell=bash disable=SC2154  # the variables belong to scripts/programs
# Downloads the model files that weights.txt lists into the user's cache, and verifies their checksums.

has_checksum() { [[ $({ sha256sum "$1" || shasum -a 256 "$1"; } 2>/dev/null) == "$2 "* ]]; } # has_checksum FILE SHA256

# Files with the right checksum are kept, so that an interrupted installation continues with the next file.
install_weights() {
  local list=$setup/weights.txt repository commit name checksum file
  type -P curl >/dev/null || return 0
  echo "Installing models from Hugging Face into $cache/weights ($(awk '$2 == "Download:" { print $3 }' "$list") MB to download) …" >&2
  rm -f "$cache/weights/.complete"
  while read -r repository commit name checksum; do
    file=$cache/weights/$repository/$name
    ! has_checksum "$file" "$checksum" || continue
    if ! curl --fail --silent --show-error --location --create-dirs --output "$file" "https://huggingface.co/$repository/resolve/$commit/$name"; then
      echo "Could not download $name of $repository. Run the command again to retry." >&2
      return 1
    elif ! has_checksum "$file" "$checksum"; then
      rm -f "$file"
      echo "The checksum of $name of $repository differs from $list, so the file was deleted. Run the command again to retry." >&2
      return 1
    fi
  done < <(grep -v '^#' "$list")
  cp "$list" "$cache/weights/.complete"
}
