# Kodama's configuration. /usr/share/doc/kodama/docs/configuration.md lists all settings and their defaults.
# After a change, check the file and restart the service:
#
#   sudo kodama check-config /etc/kodama/kodama.yaml
#   sudo systemctl restart kodama

data:
  dir: /var/lib/kodama

http:
  port: 8080
  # The address that users open. Invitation and password reset links begin with it.
  # public-url: https://chat.example.com
  # Behind a reverse proxy on this machine, such as Nginx or Caddy:
  # host: 127.0.0.1
  # trusted-proxies: 127.0.0.1
  # Or with your own TLS certificate and port 443 above. "sudo systemctl reload kodama" loads a renewed one.
  # tls-certificate: /etc/kodama/chat.pem
  # tls-key: /etc/kodama/chat.key

# A nightly backup of the database, the keys and the files, in /var/lib/kodama/backups by default.
# To use another disk, remove the # before "dir" and give the service write access to the directory:
#
#   sudo install -d -o kodama -g kodama -m 700 /mnt/backup
#   sudo mkdir -p /etc/systemd/system/kodama.service.d
#   printf '[Service]\nReadWritePaths=-/mnt/backup\n' | sudo tee /etc/systemd/system/kodama.service.d/backup.conf
#   sudo systemctl daemon-reload
#   sudo kodama check-config /etc/kodama/kodama.yaml
#   sudo systemctl restart kodama
#
# To restore a backup, see /usr/share/doc/kodama/docs/install/debian.md.
backup:
  at: "03:30"
  # dir: /mnt/backup
  keep: 14 days

# Email, for invitations and password resets. KODAMA_MAIL_PASSWORD_FILE names a file with the password.
# mail:
#   host: smtp.example.com
#   username: chat@example.com
#   from: chat@example.com
